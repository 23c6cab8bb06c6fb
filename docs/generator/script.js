// What TypeDoc's own script leaves out of its navigation.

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
