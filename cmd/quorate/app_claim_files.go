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
	Yes    bool     `help:"Confirm that no other cluster needs the files."`
}

// Help returns the extended text for --help.
func (appClaimFilesCmd) Help() string {
	return `A restored app shares its files in a bucket with the original, and deletes none of them. Run this when the original cluster is gone for good, and never in a rehearsal. Deletions that have been waiting then take place.

Example: quorate app claim-files 6565a1b20000c3d4e5f60718 --yes`
}

// Run claims the files of each app.
func (c *appClaimFilesCmd) Run(ctx context.Context, e *env) error {
	for _, id := range c.IDs {
		if err := wire.ValidID(id); err != nil {
			return misused("the app's id %v", err)
		}
	}
	if !c.Yes {
		return misused("this cluster will delete files in the bucket even if another cluster still serves them, and no backup has them: add --yes to confirm")
	}
	for _, id := range c.IDs {
		q := nodeRequest{method: http.MethodPut, path: "/v1/apps/" + pathSegment(id) + "/file-owner", body: map[string]string{"bucket": c.Bucket}}
		if err := c.adminRequest(ctx, e, q, new(struct{})); err != nil {
			return err
		}
		fmt.Fprintf(e.stdout, "app %s: this cluster owns its files in the bucket\n", id)
	}
	return nil
}
