package filecheck

// Record is a line of files.jsonl: the result of fetching one file. Release 0.3.0 and earlier did no checks, and their
// records have no MD5.
type Record struct {
	ID   string `json:"objectId"`
	File string `json:"file,omitempty"` // the file's name in the fetch directory
	Digest

	URL      string `json:"url,omitempty"`      // set for an external file, which was never stored at LeanCloud and is not copied
	Error    string `json:"error,omitempty"`    // why the file is missing, or must not be imported
	Accepted bool   `json:"accepted,omitempty"` // the operator accepted the file, although it contradicts its row
	Damaged  bool   `json:"damaged,omitempty"`  // the file has changed on disk; Digest is the expected value
}

// Offer is an item of an import batch. It describes the content that the source has for a file. Without a SHA256, only
// its size is compared.
type Offer struct {
	ID string `json:"objectId"`
	Digest

	Trust Trust `json:"trust,omitempty"`
	// Approve is set unless the import only compares. The node then allows the next upload to replace the file's
	// content, if the offer's trust level permits that.
	Approve bool `json:"approve,omitempty"`
}

// Trust is how far offered content has been verified. The zero value means unverified: the node then checks the content
// against the file's row.
type Trust string

// The other levels of trust.
const (
	Rejected Trust = "rejected" // a fetch found that the content contradicts its row
	Checked  Trust = "checked"  // a fetch found nothing wrong
	Accepted Trust = "accepted" // see [Record.Accepted]; it never replaces existing content
	Forced   Trust = "forced"   // the operator explicitly named this file
)

// Replaceable is the message that a node returns for a file whose content the offer should replace.
const Replaceable = "its content here is another one, or has no checksum: an import replaces it"
