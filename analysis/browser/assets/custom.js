// Solara puts this script into each page. It loads the scripts of widgets and charts while the server builds the page.
// Otherwise, the page would load one after the other, each when it is first needed.
window.addEventListener("DOMContentLoaded", () => {
  requirejs(["jupyter-vue", "jupyter-vuetify"]);
  requirejs([`${solara.cdn}/echarts@5.4.0/dist/echarts.min.js`]);
});

// Changes to Solara's frame around the page.
{
  const page = document.getElementById("vue-app-template");
  if (page) {
    page.text = page.text
      // A bar shows that the server is busy. Screen readers need its name.
      .replace("<v-progress-linear", '$& aria-label="The server is working"')
      // Some versions of Solara never show the veil "Server disconnected", and others omit the dialog with "Refresh now".
      .replace(/(<v-overlay [^>]*):value=("[^"]*")/g, '$1v-if=$2 :model-value="true" persistent')
      .replace(/<v-dialog( v-if="!vue3")?/, '<v-dialog v-if="needsRefresh" class="accord-refresh"');
  }
}

// The looks of all fields and sliders.
{
  const field = { variant: "underlined", density: "compact", color: "primary" };
  vuetifyPlugin.defaults.value = {
    VTextField: field,
    VTextarea: field,
    VCombobox: field,
    VSwitch: { density: "compact", color: "primary" },
    VSlider: { density: "compact", color: "primary", trackSize: 2, thumbSize: 12, elevation: 0 },
    VPagination: { density: "comfortable", activeColor: "primary" },
  };
}

// A field or a slider sends the event "finished" when the user has finished a change (see inputs.py). The browser's own
// events reach the server without the value.
{
  const SLIDING_KEYS = /^(Arrow|Page|Home|End)/;
  const finish = (element, detail) => element.dispatchEvent(new CustomEvent("finished", { detail }));

  window.addEventListener("change", ({ target }) => target.closest(".v-text-field, .v-textarea") && finish(target, target.value));
  window.addEventListener("keydown", (event) => {
    if (event.key !== "Enter" || event.isComposing || !event.target.closest(".v-textarea")) return;
    event.preventDefault(); // the text has only one line, which wraps
    finish(event.target, event.target.value);
  });
  window.addEventListener("keyup", ({ key, target }) => {
    const slider = target.closest(".v-slider");
    if (slider && SLIDING_KEYS.test(key)) finish(slider, Number(target.ariaValueNow));
  });
}

// A double click, a double tap or a held key counts as one press. The second would play another move, undo a toggle,
// or hit whatever has taken the place of the button. Only the buttons that move a run by one step may repeat.
{
  const PRESSED = "button, a, summary";
  const REPEATING = '.accord-transport :is([aria-label="Step"], [aria-label="Back"])';
  const DOUBLE_TAP = { milliseconds: 300, pixels: 20 };
  let lastTap = null;

  const isGuarded = ({ target }, selector) => target.closest?.(selector) && !target.closest(REPEATING);
  const ignore = (event) => {
    event.preventDefault();
    event.stopImmediatePropagation();
  };
  // Not all browsers count taps as they count clicks.
  const isSecondTap = (tap, first) =>
    first &&
    tap.timeStamp - first.timeStamp < DOUBLE_TAP.milliseconds &&
    Math.hypot(tap.clientX - first.clientX, tap.clientY - first.clientY) < DOUBLE_TAP.pixels;

  let isTouch = false;
  window.addEventListener("pointerdown", (event) => (isTouch = event.pointerType === "touch"), true);
  window.addEventListener("click", (event) => {
    if (!event.detail) return; // from a key or a script
    const isRepeated = isTouch ? isSecondTap(event, lastTap) : event.detail > 1;
    lastTap = isTouch ? event : null;
    // A click on a chart can turn a node into a traitor. Charts have their own rules for taps.
    if (isRepeated && isGuarded(event, isTouch ? PRESSED : `${PRESSED}, canvas`)) ignore(event);
  }, true);
  window.addEventListener("keydown", (event) => {
    if (event.repeat && event.key === "Enter" && isGuarded(event, PRESSED)) ignore(event);
  }, true);
}

// A link opens its page at the top. Solara does this only for a new path, and all pages here have the same path.
window.addEventListener("click", (event) => {
  const link = event.target.closest?.("a[href]");
  const opensElsewhere = event.ctrlKey || event.metaKey || event.shiftKey || event.altKey;
  if (!link || link.target || opensElsewhere) return;
  // The part that scrolls depends on the width of the window. Solara's smooth scrolling would slide over the new page.
  for (let part = link; part; part = part.parentElement) part.scrollTo({ top: 0, behavior: "instant" });
}, true);
