package release

// EndHoldCommand is the quoted command that lets a cluster's format level rise again.
const EndHoldCommand = `"quorate cluster set upgrade.hold=off"`

// UpgradeAdvice ends the error of a feature that waits for a format level.
const UpgradeAdvice = "upgrade all nodes first, and if the upgrade is held, release it with " + EndHoldCommand
