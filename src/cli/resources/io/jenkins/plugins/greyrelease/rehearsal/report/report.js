"use strict";
// On paper everything is open; the style sheet leaves out the numbers of charts, which would fill a hundred pages.
window.addEventListener("beforeprint", function () {
  document.querySelectorAll("details").forEach(function (d) { d.open = true; });
});
