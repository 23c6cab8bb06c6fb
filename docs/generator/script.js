// What TypeDoc's own script leaves out.

const pages = document.getElementById("tsd-nav-container");
const menu = pages.closest(".site-menu");
const trigger = document.getElementById("tsd-toolbar-menu-trigger");

/** Scrolls the navigation to the page that is open. */
function showCurrent() {
  const current = pages.querySelector(".current");
  if (current === null) return;
  const { top, bottom } = menu.getBoundingClientRect();
  const place = current.getBoundingClientRect();
  if (place.top < top || place.bottom > bottom) menu.scrollTop += place.top - (top + bottom) / 2;
}

// TypeDoc fills the navigation when everything else is there.
new MutationObserver(showCurrent).observe(pages, { childList: true });
showCurrent();

// In a narrow window the navigation is a menu, which TypeDoc opens and closes for a pointer only.
trigger.setAttribute("role", "button");
trigger.addEventListener("keydown", (event) => {
  if (event.key !== "Enter" && event.key !== " ") return;
  event.preventDefault();
  trigger.dispatchEvent(new MouseEvent("mouseup"));
  menu.querySelector("a, summary").focus();
});
document.addEventListener("keydown", ({ key }) => {
  if (key !== "Escape" || !document.documentElement.classList.contains("has-menu")) return;
  document.body.dispatchEvent(new MouseEvent("mousedown", { bubbles: true }));
  trigger.focus();
});

// A table that can be scrolled sideways cannot keep its head below the toolbar. So only those that need it can.
const tables = new ResizeObserver((entries) => {
  for (const { target } of entries) {
    const overflows = target.scrollWidth > target.clientWidth;
    target.classList.toggle("overflows", overflows);
    target.classList.toggle("fits", !overflows);
  }
});
for (const table of document.querySelectorAll(".tsd-typography table")) tables.observe(table);

// TypeDoc hides a page while it loads, and then jumps to the place in its address. So the browser cannot return to
// where the reader was. That place also depends on which folds were open.
const folds = [...document.querySelectorAll("main details")];
const placeKey = () => `place in ${location.href}`;

function savePlace() {
  sessionStorage.setItem(placeKey(), JSON.stringify({ top: scrollY, open: folds.map(({ open }) => open) }));
}

function restorePlace({ top, open }) {
  window.app.showPage();
  for (const [i, fold] of folds.entries()) fold.open = open[i] ?? fold.open;
  const scroll = () => scrollTo({ top, behavior: "instant" });
  scroll();
  // The pictures have their heights only now.
  addEventListener("load", scroll);
}

addEventListener("pagehide", savePlace);
const isReturn = performance.getEntriesByType("navigation").some(({ type }) => type !== "navigate");
const savedPlace = sessionStorage.getItem(placeKey());
if (isReturn && savedPlace !== null) restorePlace(JSON.parse(savedPlace));
