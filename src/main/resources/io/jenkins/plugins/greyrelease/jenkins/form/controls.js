// Validates the fields that need one percentage for each batch together with the batches. The markup cannot declare
// this dependency, because Jenkins resolves it before it has linked an optional block to the enclosing form.
Object.entries({'traffic/weights': '../batches', 'users/share': '../../batches'}).forEach(function ([field, path]) {
  Behaviour.specify(`input[checkUrl$="/checkArgument/${field}"]`, 'grey-per-batch', 1000, function (box) {
    const batches = findNearBy(box, path);
    if (batches && !box.getAttribute('checkDependsOn')) {
      box.setAttribute('checkDependsOn', path);
      batches.addEventListener('change', () => box.dispatchEvent(new Event('change')));
    }
  });
});

// Jenkins queues the first validation of every new field. If the user is faster than that queue, the result for the
// empty field would replace the result for the typed text.
Behaviour.specify('input[checkUrl*="/checkArgument/"]', 'grey-stale-check', 1000, function (box) {
  box.addEventListener('change', function () {
    FormChecker.queue = FormChecker.queue.filter((check) => check.target !== box.targetElement);
  });
});
