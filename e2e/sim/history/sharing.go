package history

// OpShare is a step of the workload that shares a file, searches for it and forwards it. Text names the step. If the
// outcome is OK, Step holds the result. Unknown means that the step will be retried. Refused means that it still fails
// after all faults are over.
const OpShare Op = "share"

// Step holds a step's actual result, and the only result that is valid after the earlier steps.
type Step struct {
	Got  string `json:"got,omitempty"`
	Want string `json:"want,omitempty"`
}
