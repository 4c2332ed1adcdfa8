"use strict";
// Applies the filters of the dashboard. page.js refreshes the content.
function greyDashboard() {
  // Jenkins adds its CSRF crumb to every form, so a plain submit would put the crumb into the URL.
  function apply(form) {
    const parameters = new URLSearchParams();
    ["view", "q", "namespace", "cluster", "status"].forEach(function (name) {
      const field = form.elements[name];
      if (field && field.value) { parameters.set(name, field.value); }
    });
    const query = parameters.toString();
    window.location.assign(window.location.pathname + (query ? "?" + query : ""));
  }
  document.addEventListener("submit", function (event) {
    if (event.target.id === "grey-filters") {
      event.preventDefault();
      apply(event.target);
    }
  });
  document.addEventListener("change", function (event) {
    if (event.target.matches("#grey-filters select")) { apply(event.target.form); }
  });
}
greyDashboard();
