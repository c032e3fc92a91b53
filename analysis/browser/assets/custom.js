// Solara puts this script into each page. It loads the scripts of widgets and charts while the server builds the page.
// Otherwise, the page would load one after the other, each when it is first needed.
window.addEventListener("DOMContentLoaded", () => {
  requirejs(["jupyter-vue", "jupyter-vuetify"]);
  requirejs([`${solara.cdn}/echarts@5.4.0/dist/echarts.min.js`]);
});

// Solara shows a bar while the server is busy. Screen readers need its name.
{
  const page = document.getElementById("vue-app-template");
  if (page) page.text = page.text.replace("<v-progress-linear", '$& aria-label="The server is working"');
}
