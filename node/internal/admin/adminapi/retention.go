package adminapi

// Retention is how long one conversation keeps its messages.
type Retention struct {
	Keep string `json:"keep"`          // in the format of appsettings.ParseRetention
	Now  bool   `json:"now,omitempty"` // applies a shorter retention at once, without the grace period in which it can be undone

	// Shortened is set in the response if the retention gets shorter.
	Shortened *Shortening `json:"shortened,omitempty"`
}

// Shortening describes a change that deletes data sooner.
type Shortening struct {
	Setting   string   `json:"setting"`
	Previous  string   `json:"previous"`             // set this value again to undo the change
	UndoUntil string   `json:"undo_until,omitempty"` // RFC 3339; empty: it takes effect at once
	Deletes   *Deletes `json:"deletes,omitempty"`    // only in the response to a change or a preview
	Summary   string   `json:"summary"`              // a human-readable description of the change
}

// Deletes counts the currently stored data that will be deleted when a [Shortening] takes effect.
type Deletes struct {
	Messages      uint64 `json:"messages"`
	Conversations uint64 `json:"conversations"`
	AtLeast       bool   `json:"at_least,omitempty"` // the counts are lower bounds, because some shards were not fully scanned
}
