# The codes of English sentences that are stored without a code, with Jenkins runs or in records.
# Frozen: stored runs keep their wording, and new messages are stored with their code.

# Sentences of formats 1 and 2
'{0} (vote {1} of {2})': briefing.question-vote
'{0} (enough said yes; it waits for the release window)': briefing.question-window
'page': approval.from-page
'{0} of {1}': approval.votes
'approved by {0}': approval.approved
'rejected by {0}: {1}': approval.rejected-with-comment
'rejected by {0}': approval.rejected
'nobody approved it in time': approval.timed-out
'only {0} of {1} approved it in time': approval.timed-out-with-votes
'withdrawn: {0}': approval.withdrawn
'{0} of {1}, waits for the release window, which opens at {2}': stored.of-waits-for-the-release
'{0} is not among the approvers': approval.not-approver
'a comment is needed': approval.comment-needed
'{0} said yes, "{1}" ({2}), which does not count: {3}': stored.said-yes-which-does-not
'{0} said no, "{1}" ({2}), which does not count: {3}': stored.said-no-which-does-not
'{0} said no ({1}), which does not count: {2}': stored.said-no-which-does-not-2
'{0} said yes ({1}), again: it stays one vote: {2}': stored.said-yes-again-it-stays
'{0} said yes, "{1}" ({2}), again: it stays one vote: {3}': stored.said-yes-again-it-stays-2
'the vote of {0} ({1}) was taken back: {2}: {3}': stored.the-vote-of-was-taken
'the vote of {0} does not count any more: {1}': approval.vote-lost
'it was for something else: changed meanwhile is {0}': approval.outdated
'the release ({0}, now {1})': stored.the-release-now
'the release ({0}, now {1}), {2}': stored.the-release-now-2
'the app ({0}, now {1})': stored.the-app-now
'the app ({0}, now {1}), {2}': stored.the-app-now-2
'the plan ({0}, now {1})': stored.the-plan-now
'the plan ({0}, now {1}), {2}': stored.the-plan-now-2
'the image ({0}, now {1})': stored.the-image-now
'the image ({0}, now {1}), {2}': stored.the-image-now-2
'the batch ({0}, now {1})': stored.the-batch-now
'the batch ({0}, now {1}), {2}': stored.the-batch-now-2
'the cluster ({0}, now {1})': stored.the-cluster-now
'approved': approval.is-approved
'rejected': approval.is-rejected
'timed-out': approval.is-timed-out
'withdrawn': approval.is-withdrawn
'the step was stopped': briefing.step-stopped
'{0} started the run, and duties are separate': stored.started-the-run-and-duties
'{0} started the run that started this one, and duties are separate': stored.started-the-run-that-started
'{0} committed {1}, and duties are separate': stored.committed-and-duties-are-separate
'one more person than the quorum of {0} has to say yes, since not all authors are known: {1}': approval.one-more
'{0} is no known user here': briefing.unknown-author
'changed while it waited: {0}; nobody had voted': approval.changed
'changed while it waited: {0}; the vote before does not count': approval.changed-after-vote
'changed while it waited: {0}; the {1} votes before do not count': approval.changed-after-votes
'{0} shows it as {1} since {2}': approval.shown
'{0} said yes ({1}), too late: it is {2}': stored.said-yes-too-late-it
'{0} said no ({1}), too late: it is {2}': stored.said-no-too-late-it
'the time for it was over': approval.too-late
'{0} said yes ({1}): {2}': stored.said-yes
'{0} said yes ({1})': stored.said-yes-2
'{0} said no ({1})': stored.said-no
'{0} said yes, "{1}" ({2}): {3}': stored.said-yes-3
'{0} said yes, "{1}" ({2})': stored.said-yes-4
'{0} said no, "{1}" ({2})': stored.said-no-2
'{0} said no, "{1}" ({2}); {3}': stored.said-no-3
'{0} said no ({1}); {2}': stored.said-no-4
'{0} said yes ({1}); {2}': stored.said-yes-5
'{0} said yes, "{1}" ({2}); {3}': stored.said-yes-6
'{0} said yes ({1}), which does not count: {2}': stored.said-yes-which-does-not-2
'{0} said yes in Slack, which does not count: {1}': stored.said-yes-in-slack-which
'{0} said no in Slack, which does not count: {1}': stored.said-no-in-slack-which
'the question has changed since; vote on the newest message': approval.slack-outdated
'it is not known who that is here; ''accounts'' of the notification can say it, as {0}': approval.slack-unmapped
'''accounts'' of the notification says that this is {0}, whom nobody knows here': approval.slack-unknown
'Slack, click {0}': approval.from-slack
'{0} moved {1} to {2} (change {3}), which does not count: {4}': stored.moved-to-change-which-does
'it is the account that this run uses': approval.ticket-own-account
'it is not known who that is here; ''accounts'' of jira can say it, as {0}': approval.ticket-unmapped
'batch {0} of {1} in {2}, image {3}, plan {4}': briefing.subject
'{0}: batch {1}/{2}, {3} of {4} pods are new and ready; {5}': briefing.cluster
'batch {0} in {1}: {2} (after {3})': stored.batch-in-after
'the last check: batch {0} in {1} passed (after {2})': stored.the-last-check-batch-in
'the last check: batch {0} in {1} passed': briefing.last-check
'and {0} more clusters: {1}': briefing.more-clusters
'warned of, in {0}: {1}': briefing.warning
'new in the pods:': briefing.changes
'and {0} more': briefing.more
'another repository than the one that runs: container {0} has {1} and gets {2}': stored.another-repository-than-the-one
'no tag: container {0} gets {1}, which is whatever ''latest'' is when a pod starts': stored.no-tag-container-gets-which
'the whole release:': briefing.release-link
'1 commit since the last run that succeeded, by {0}:': briefing.commit
'{0} commits since the last run that succeeded, by {1}:': briefing.commits
'folder ''{0}'' counts only votes of {1}': briefing.folder
'or, when its comment shows {0}, in the ticket: {1}': briefing.ticket
'runs the old version again': status.runs-old
'runs the old version': stored.runs-the-old-version
'runs the new version': status.runs-new
'not its turn': status.not-started
'not its turn yet': stored.not-its-turn-yet
'its turn': status.turn
'under way': status.in-progress
'under way: {0}': stored.under-way
'waits: {0}': stored.waits
'begins release {0} of {1}: image {2}': stored.begins-release-of-image
'goes on with release {0} of {1}: image {2}': stored.goes-on-with-release-of
'watches it at full size for {0}': event.soak
'paused by {0}. Resume to go on, promote now, or roll back now': stored.paused-by-resume-to-go
'paused by {0}': release.paused-by
'rolled back by {0}': release.rolled-back-by
'promoted by {0}: all clusters go to the new version without further checks': event.promoted
'stopped by {0} at {1}; onAbort is {2}': stored.stopped-by-at-onabort-is
'stopped by {0} and left where it is': release.left-by
'stopped by {0} before anything was changed': status.stopped-early
'resumed by {0}': event.resumed
'cluster {0}: {1}. Resume to go on, promote now, or roll back now': stored.cluster-resume-to-go-on
'canary {0}: {1} of {2} pods serve, which made no progress for {3}: {4}': stored.canary-of-pods-serve-which
'does not answer since {0} s ({1}). The release waits here and goes on by itself when the cluster answers again; roll back to return the other clusters to the old version now': status.unreachable
'answers again; goes on': event.reachable
'batch {0}: canary to {1} of {2} pods': release.batch-started
'batch {0}: {1} pod of canary {2} serves': status.pod-serves
'batch {0}: {1} pods of canary {2} serve': status.pods-serve
'check of batch {0} of {1} in {2}': status.check
'batch {0} of {1} in {2}': status.batch
'check of batch {0} in {1} was stopped: {2}': release.check-stopped
'check of batch {0} in {1} failed: {2}': release.check-failed
'{0} at {1}; onAbort is {2}': release.aborted-at
'rolls back in all clusters: {0}': release.rolls-back
'{0} runs the old version': event.runs-old
'{0} runs the new version': event.runs-new
'Answer': status.answer
'release {0} was rolled back: as before it': status.version-as-before
'{0}: {1}': approval.with-state
'{0}; {1}': list
'an earlier version, brought back': status.version-restored
'release {0} was rolled back': status.version-rolled-back
'release {0} was left open here: part of the pods may be of another version': status.version-open
'waits for the approval of {0}: {1}': event.awaits-approvers
'waits for approval: {0}': event.awaits-approval
'not begun': status.not-begun
'pod {0} isolated for {1}': deed.isolated
'a command run in {0} pod': stored.a-command-run-in-pod
'a command run in {0} pods': stored.a-command-run-in-pod
'moved from {0} to {1} with {2} pod': stored.moved-from-to-with-pod
'moved from {0} to {1} with {2} pods': stored.moved-from-to-with-pod
'returned from {0} to {1}': deed.returned
'released': status.released
'rolled back': status.rolled-back
'superseded': status.superseded
'refused: {0}': event.refused
'check of batch {0} passed': event.check-passed
'pause {0} for the hand-over': status.hand-over
'un-pause {0} and take the labels of release {1} off: ended on the new version': stored.un-pause-and-take-the
'take the labels of release {0} off {1}: ended on the old version': stored.take-the-labels-of-release
'warning: {0} marked the build as {1} in this check': briefing.marked
'warning: {0} marked the build as {1} in this check, so the check fails even if you approve': briefing.marked-fails
'warning: {0} marked the build as {1} in this check; if you approve, the release continues': briefing.marked-continues
'{0} runs the restored version': event.runs-restored
'a timeout': status.timeout
'the failure of parallel branch {0}': status.failed-branch
'the newer build {0}': status.newer-build

# Sentences that are written with their code today
'batch {0} in {1}: {2}': briefing.batch
'committed {0}': briefing.committed
'container {0}': briefing.container
'no tag: {0} gets {1}, which is whatever ''latest'' is when a pod starts': briefing.no-tag
'another repository than the one that runs: {0} has {1} and gets {2}': briefing.other-repository
'started the run': briefing.started-run
'started the run that started this one': briefing.started-upstream
'{0} (after {1})': briefing.took
'cluster {0}: {1}': release.in-cluster
'{0}, and left where it is': release.left
'{0}. Resume to go on, promote now, or roll back now': release.paused
'stopped by {0}': release.stopped-by
'un-pause {0} and take the labels of release {1} off: ended on the {2} version': status.adopted
'canary {0}: {1}': status.canary-failed
'take the labels of release {0} off {1}: ended on the {2} version': status.cleaned
'new': status.new
'{0} made no progress for {1}: {2}': status.no-progress
'old': status.old
'{0} of {1} pods serve, which': status.pods-late
