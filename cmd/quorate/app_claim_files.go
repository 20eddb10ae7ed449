package main

import (
	"context"
	"fmt"
	"net/http"

	"github.com/quorate/quorate/wire"
)

type appClaimFilesCmd struct {
	requestFlags
	IDs    []string `arg:"" name:"id" help:"The apps' ids."`
	Bucket string   `placeholder:"NAME" help:"The bucket, if it is one of an earlier configuration. Default: files.bucket."`
	Yes    bool     `help:"Confirm that this cluster replaces the original."`
}

// Help returns the extended text for --help.
func (appClaimFilesCmd) Help() string {
	return `An app that was restored from another cluster's backup is muted, and deletes none of the files that it shares with the original in a bucket. Run this when the original cluster is gone for good, and never in a rehearsal.

The app then sends the events that have waited, and calls its hooks, push services and mail server. Deletions that have waited take place, and backups and erasures go to the original's location.

Example: quorate app claim-files 6565a1b20000c3d4e5f60718 --yes`
}

// Run confirms each app as the successor of its original.
func (c *appClaimFilesCmd) Run(ctx context.Context, e *env) error {
	for _, id := range c.IDs {
		if err := wire.ValidID(id); err != nil {
			return misused("the app's id %v", err)
		}
	}
	if !c.Yes {
		return misused("this cluster will send webhooks and pushes, and delete files in the bucket, even if the original cluster still runs: add --yes to confirm")
	}
	for _, id := range c.IDs {
		q := nodeRequest{method: http.MethodPut, path: "/v1/apps/" + pathSegment(id) + "/file-owner", body: map[string]string{"bucket": c.Bucket}}
		if err := c.adminRequest(ctx, e, q, new(struct{})); err != nil {
			return err
		}
		fmt.Fprintf(e.stdout, "app %s: this cluster is the successor. The app is not muted, and owns its files\n", id)
	}
	return nil
}
