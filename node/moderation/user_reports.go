package moderation

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"time"

	"github.com/quorate/quorate/wire"
)

const (
	// maxUserReports is how often one reporter can report one user. Each further report requires a decision on the
	// previous one.
	maxUserReports = 20
	// retryWindow is how long a report with the same reason is treated as a retry of the earlier report, even after a
	// decision.
	retryWindow = 24 * time.Hour
)

// ReportedUser is a user's profile at the time of a report.
type ReportedUser struct {
	ID     wire.UserID `json:"id"`
	Name   string      `json:"name,omitempty"`
	Avatar string      `json:"avatar,omitempty"`
}

// ReportUser stores a report about a user, and returns the report. It returns the reporter's earlier report instead if
// the earlier report is still pending, or if this call is a retry (see retryWindow).
func (r Reports) ReportUser(ctx context.Context, app wire.AppID, by wire.UserID, user ReportedUser, reason string) (*Report, error) {
	// The moderators' tools, and the code that erases a user's data, look for the reported user in Message.From.
	report := &Report{By: by, Reason: reason, At: r.Millis(), Message: Reported{From: user.ID}, User: &user}
	for n := range maxUserReports {
		sum := sha256.Sum256(fmt.Appendf(nil, "user %q %q %d", user.ID, by, n))
		report.ID = hex.EncodeToString(sum[:12])
		stored, err := r.create(ctx, app, report)
		if err != nil || stored.Decision == nil || stored.Reason == reason && report.At-stored.At < retryWindow.Milliseconds() {
			return stored, err
		}
	}
	return nil, wire.Errorf(wire.CodeLimit, "", "you have reported this user %d times, which is the limit: report their messages instead", maxUserReports)
}
