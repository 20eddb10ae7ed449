package main

import (
	"cmp"
	"context"
	"net/http"

	"github.com/quorate/quorate/node"
	"github.com/quorate/quorate/wire"
)

const (
	schedulePath          = "/v1/cluster/backups/schedule"
	defaultBackupInterval = "24h"
	defaultBackupCount    = 7
)

type backupScheduleCmd struct {
	requestFlags
	Location       string        `arg:"" optional:"" help:"An absolute directory on the nodes, or s3://bucket/prefix. Without it, the schedule is shown."`
	Every          *string       `placeholder:"DURATION" help:"The interval between backups. Default: 24h."`
	Keep           *int          `placeholder:"N" help:"How many backups to keep. The cluster's older ones in the location are deleted. Default: 7."`
	PassphraseFile string        `placeholder:"FILE" help:"A file on the nodes with the passphrase that encrypts the backups. Default: that of the last schedule."`
	Unencrypted    bool          `help:"Do not encrypt the backups, even if the last schedule did."`
	Nodes          []wire.NodeID `placeholder:"NODE" help:"The nodes that write backups. Default: the first three by name."`
	Off            bool          `help:"Remove the schedule. The backups stay."`
	JSON           bool          `name:"json" help:"Print JSON."`
}

// Help returns the extended text for --help.
func (backupScheduleCmd) Help() string {
	return "A new schedule replaces the old one, but keeps its passphrase file, also after --off. If it keeps backups for a shorter time, those of the old one stay for another 24 hours, unless they are less than an hour old.\n\nExample: quorate backup schedule /var/backups/quorate --every 6h --keep 28"
}

// newSchedule is the body of the request that replaces the schedule.
type newSchedule struct {
	node.BackupSchedule
	Unencrypted bool `json:"unencrypted,omitempty"`
}

// encryptionOf says whether a schedule encrypts its backups.
func encryptionOf(s *node.BackupSchedule) string {
	if s.PassphraseFile == "" {
		return "not encrypted"
	}
	return "encrypted with the passphrase in " + oneLine(s.PassphraseFile)
}

func (c *backupScheduleCmd) request() (nodeRequest, error) {
	switch {
	case c.Location != "" && c.Off:
		return nodeRequest{}, misused("give a location or --off, not both")
	case c.Unencrypted && c.PassphraseFile != "":
		return nodeRequest{}, misused("give --passphrase-file or --unencrypted, not both")
	case c.Location != "":
		return nodeRequest{method: http.MethodPut, path: schedulePath, body: newSchedule{Unencrypted: c.Unencrypted, BackupSchedule: node.BackupSchedule{
			To: c.Location, Every: *cmp.Or(c.Every, new(defaultBackupInterval)), Keep: *cmp.Or(c.Keep, new(defaultBackupCount)), PassphraseFile: c.PassphraseFile, Nodes: c.Nodes,
		}}}, nil
	case c.Every != nil || c.Keep != nil || c.PassphraseFile != "" || c.Unencrypted || len(c.Nodes) > 0:
		return nodeRequest{}, misused("give the location too: a new schedule replaces the old one")
	case c.Off:
		return nodeRequest{method: http.MethodDelete, path: schedulePath}, nil
	default:
		return nodeRequest{method: http.MethodGet, path: "/v1/cluster/backups"}, nil
	}
}

// Run shows, sets or removes the schedule.
func (c *backupScheduleCmd) Run(ctx context.Context, e *env) error {
	q, err := c.request()
	if err != nil {
		return err
	}
	warnIfShort(e, c.PassphraseFile)
	var all node.Backups
	switch err := c.adminRequest(ctx, e, q, &all); {
	case err != nil:
		return err
	case c.JSON:
		return e.printJSON(all)
	case all.Schedule == nil:
		e.say("the cluster has no backup schedule")
	default:
		e.say("the cluster is backed up to %s every %s, and keeps %d backups", oneLine(all.Schedule.To), all.Schedule.Every, all.Schedule.Keep)
		e.say("the backups are %s", encryptionOf(all.Schedule))
	}
	if len(all.Missing) > 0 {
		e.say("no answer from %s", joined(all.Missing))
	}
	if q.method != http.MethodGet || len(all.Jobs) == 0 { // right after a change, the jobs still reflect the old schedule
		return nil
	}
	return printList(e, false, all.Jobs, "NODE\tLOCATION\tNEWEST BACKUP\tENCRYPTED\tERROR", func(j node.BackupJob) []any {
		newest := "none yet"
		if len(j.Backups) > 0 {
			newest = j.Backups[0].ID
		}
		encrypted := "unknown"
		if j.Encrypted != nil {
			encrypted = map[bool]string{true: "yes", false: "no"}[*j.Encrypted]
		}
		return []any{j.Node, oneLine(j.To), newest, encrypted, oneLine(j.Error)}
	})
}
