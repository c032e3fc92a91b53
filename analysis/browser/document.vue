<template><span style="display: none"></span></template>

<script>
// Solara's page has no language, and prevents users from enlarging it.
module.exports = {
  mounted() {
    document.documentElement.lang = "en";
    const view = document.querySelector("meta[name=viewport]");
    if (view) view.content = "width=device-width, initial-scale=1";
    // Solara's button has no label, and another page can bring a new button.
    const label = () => {
      const theme = document.querySelector(".accord-header button");
      if (theme) theme.setAttribute("aria-label", "Light or dark colours");
    };
    this.observer = new MutationObserver(label);
    this.observer.observe(document.body, { childList: true, subtree: true });
    this.$nextTick(label);
  },
  beforeDestroy() {
    this.observer.disconnect();
  },
};
</script>
