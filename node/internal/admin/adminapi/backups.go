package adminapi

import (
	"time"

	"github.com/quorate/quorate/wire"
)

// BackupSchedule says where and how often backups are made. The cluster's metadata stores it as the same JSON.
type BackupSchedule struct {
	To             string        `json:"to"`    // an absolute directory on the nodes, or s3://bucket/prefix
	Every          string        `json:"every"` // a duration such as 6h
	Keep           int           `json:"keep"`
	PassphraseFile string        `json:"passphrase_file,omitempty"` // a path on the nodes
	Nodes          []wire.NodeID `json:"nodes,omitempty"`           // the nodes that make the backups; default: the first three by name
}

// NewBackupSchedule is the request that replaces the schedule. Without a passphrase file, the new schedule keeps that of
// the last one, unless Unencrypted is true.
type NewBackupSchedule struct {
	BackupSchedule
	Unencrypted bool `json:"unencrypted,omitempty"`
}

// Backups is the state of a cluster's scheduled backups.
type Backups struct {
	Schedule *BackupSchedule `json:"schedule,omitempty"`
	Jobs     []BackupJob     `json:"jobs"`
	Missing  []wire.NodeID   `json:"missing,omitempty"` // the nodes that did not respond
}

// BackupJob is the state of one backup schedule on one node.
type BackupJob struct {
	Node wire.NodeID `json:"node"`
	// FromConfig is true if the schedule comes from the node's configuration. It is false for the cluster's schedule.
	FromConfig   bool   `json:"from_config,omitempty"`
	To           string `json:"to"`
	EverySeconds int64  `json:"every_seconds"`
	Keep         int    `json:"keep"`
	Encrypted    *bool  `json:"encrypted,omitempty"` // nil from release 0.5.0 and earlier
	Running      bool   `json:"running,omitempty"`
	Error        string `json:"error,omitempty"` // the error of the last attempt
	// Backups lists the cluster's 100 newest backups in the location, newest first, as of the last attempt.
	Backups []BackupInfo `json:"backups,omitempty"`
}

// BackupInfo describes one backup.
type BackupInfo struct {
	ID    string    `json:"id"`
	Time  time.Time `json:"time"`
	Bytes int64     `json:"bytes"`
	Added int64     `json:"added_bytes"`
	Error string    `json:"error,omitempty"` // why it is unreadable or incomplete
}
