package cluster

// Limits of the cluster's metadata (the [Table]). A command that would exceed one is refused. They bound each node's
// memory use and the size of a snapshot.
const (
	MaxNodes        = 1000
	MaxShards       = 4096
	MaxApps         = 10_000
	MaxSettings     = 1000
	MaxSettingBytes = 4 << 10  // for a setting's key plus value, and for all settings of one app
	MaxCommandBytes = 2 << 20  // for an encoded command; Init is the largest
	maxRecordBytes  = 64 << 20 // for the whole encoded metadata
)
