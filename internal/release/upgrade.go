package release

// EndHoldCommand is the command that ends an upgrade hold, in quotes for use in messages. During a hold, the cluster
// keeps its format level (the version of its durable formats), so that nodes can be rolled back.
const EndHoldCommand = `"quorate cluster set upgrade.hold=off"`

// UpgradeAdvice is the last part of the error message for a feature that needs a higher format level.
const UpgradeAdvice = "upgrade all nodes first, and if the upgrade is held, release it with " + EndHoldCommand
