/** TypeDoc's own theme, with the navigation and the front page of this site. */
import {
  DefaultTheme,
  DefaultThemeRenderContext,
  JSX,
  type NavigationElement,
  type PageEvent,
  type ProjectReflection,
  type Reflection,
  ReflectionKind,
} from "typedoc";
import { commands } from "../../../model/cli/run.ts";
import { plainName } from "../../../model/output/text/words.ts";
import { rowsInOrder } from "../order.ts";
import { documentAt } from "./files.ts";
import { frontProgram, makeFrontPage } from "./front.ts";
import { hasPagesForExports } from "./large-modules.ts";
import { showInterface, showSharedExport, showSignatures } from "./members.ts";
import { grouped, wayTo } from "./navigation.ts";

class Context extends DefaultThemeRenderContext {
  constructor(...given: ConstructorParameters<typeof DefaultThemeRenderContext>) {
    super(...given);
    const layout = this.defaultLayout;
    this.defaultLayout = (template, page) => inReadingOrder(layout(template, page));
    const { member, memberDeclaration, memberSignatures, memberSources, moduleReflection } = this;
    // TypeDoc expects neither of these on the page of a module, and would give both the type `any`.
    this.memberDeclaration = (reflection) => {
      if (reflection.isReference()) return showSharedExport(this, reflection);
      return reflection.kindOf(ReflectionKind.Interface)
        ? showInterface(this, reflection)
        : memberDeclaration(reflection);
    };
    this.memberSignatures = (reflection) =>
      this.page.model.kindOf(ReflectionKind.Module)
        ? showSignatures(reflection, memberSignatures)
        : memberSignatures(reflection);
    // On the page of a module, an interface says where it is defined, and its fields do not repeat that.
    this.memberSources = (reflection) => {
      const isField = reflection.kindOf(ReflectionKind.Property) && this.page.model.kindOf(ReflectionKind.Module);
      return isField ? JSX.createElement(JSX.Fragment, null) : memberSources(reflection);
    };
    this.moduleReflection = (module) => {
      if (module.isProject() || hasPagesForExports(module)) return moduleReflection(module);
      const about = [this.commentSummary(module), this.commentTags(module)];
      const comment = JSX.createElement("section", { class: "tsd-panel tsd-comment" }, about);
      return JSX.createElement(JSX.Fragment, null, comment, this.index(module), this.members(module));
    };
    // The menu of a module's page lists its exports, and not their fields.
    this.member = (reflection) => {
      const { length } = this.page.pageHeadings;
      const element = member(reflection);
      this.page.pageHeadings.splice(length + 1);
      return element;
    };
  }

  override indexTemplate = ({ model }: PageEvent<ProjectReflection>): JSX.Element => {
    const program = this.markdown([{ kind: "code", text: `\`\`\`ts\n${frontProgram}\`\`\`` }]);
    const text = makeFrontPage(this.markdown(model.readme ?? []), program, (file) => {
      const page = documentAt(file, model);
      if (page === undefined) throw new Error(`the front page links to docs/${file}, which is no page`);
      return this.urlTo(page)!;
    });
    return JSX.createElement("div", { class: "tsd-panel tsd-typography" }, raw(text));
  };

  /** What stands above a page in the navigation. */
  override breadcrumbs = (model: Reflection): JSX.Element => {
    const above = wayTo(this.getNavigation(), this.router.getFullUrl(model)).slice(0, -1);
    const steps = above.map(({ text, path }) =>
      JSX.createElement("li", null, path ? JSX.createElement("a", { href: this.relativeURL(path) }, text) : text),
    );
    return JSX.createElement("ul", { class: "tsd-breadcrumb", "aria-label": "Breadcrumb" }, steps);
  };

  /** The list of modules needs no menu: it would be the same list, with broken names. */
  override pageSidebar = (page: PageEvent<Reflection>): JSX.Element =>
    JSX.createElement(
      JSX.Fragment,
      null,
      page.url === "modules.html" ? null : this.pageNavigation(page),
      this.settings(),
    );

  /** The groups alone: the front page is one of their pages. */
  override navigation = (): JSX.Element =>
    JSX.createElement(
      "nav",
      { class: "tsd-navigation", "aria-label": "Pages" },
      JSX.createElement("ul", { class: "tsd-small-nested-navigation", id: "tsd-nav-container" }),
    );
}

function raw(html: string): JSX.Element {
  return JSX.createElement(JSX.Raw, { html });
}

/** The order for the eye and for the keyboard: the pages of the site, what is on the page, and its text. */
const reversed: readonly unknown[] = ["container container-main", "col-sidebar"];

function inReadingOrder(element: JSX.Element): JSX.Element {
  const { props, children } = element;
  const name = props && "class" in props ? props.class : undefined;
  const isElement = (child: JSX.Children): child is JSX.Element =>
    typeof child === "object" && child !== null && "tag" in child;
  const ordered = children.map((child) => (isElement(child) ? inReadingOrder(child) : child));
  if (name === "col-content") return { tag: "main", props: { ...props, id: "page-text" }, children: ordered };
  return { ...element, children: reversed.includes(name) ? ordered.reverse() : ordered };
}

/** The theme of the site. */
export class SiteTheme extends DefaultTheme {
  override ContextClass = Context;

  override buildNavigation(project: ProjectReflection): NavigationElement[] {
    const names = [...rowsInOrder.map(({ id }) => plainName(id)), ...Object.keys(commands)];
    return grouped(super.buildNavigation(project), project, names);
  }
}
