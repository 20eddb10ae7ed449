package main

import (
	"archive/zip"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"strings"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/internal/plural"
	"github.com/quorate/quorate/wire"
)

type userExportCmd struct {
	userFlags
	Out string `required:"" placeholder:"FILE" help:"The ZIP archive to create."`
}

// Help returns the extended text for --help.
func (userExportCmd) Help() string {
	return "Writes what \"quorate user erase\" would remove as JSON, with the user's files. Other people's messages and secrets are left out, and so are the objects of the app's own classes. " +
		"The archive gets its name only when it is complete.\n\nExample: quorate user export jerry --out jerry.zip"
}

// exportSummary is the --json result of an export.
type exportSummary struct {
	Out     string   `json:"out"`
	Records int      `json:"records"`
	Missing []string `json:"missing,omitempty"`
}

// Run exports the user's data.
func (c *userExportCmd) Run(ctx context.Context, e *env) error {
	if err := checkUserID(c.User); err != nil {
		return err
	}
	if _, err := os.Lstat(c.Out); err == nil {
		return misused("%s exists: remove it, or choose another --out", c.Out)
	}
	app, err := c.dial(ctx, e, nil)
	if err != nil {
		return err
	}
	defer func() { _ = app.Close() }()
	summary := exportSummary{Out: c.Out}
	if err := createAtomically(c.Out, func(w io.Writer) error {
		return writeExport(w, &summary, func(after string) (client.ExportPage, error) {
			ctx, cancel := c.withTimeout(ctx, e)
			defer cancel()
			return app.People().Export(ctx, wire.UserID(c.User), after)
		})
	}); err != nil {
		return fmt.Errorf("export %s: %w", c.User, err)
	}
	return c.report(e, &summary)
}

func (c *userExportCmd) report(e *env, summary *exportSummary) (err error) {
	if c.JSON {
		err = e.printJSON(summary)
	} else {
		_, err = fmt.Fprintf(e.stdout, "%s has %s about %s\n", c.Out, plural.Of(summary.Records, "record", "records"), oneLine(c.User))
	}
	if summary.Records == 0 {
		e.say("nothing is stored about this user: the id is wrong, or they were erased")
	}
	if n := len(summary.Missing); n > 0 {
		return fmt.Errorf("the archive lacks the content of %s, see %s in it: if a node or the bucket is down, export again when it is back",
			plural.Of(n, "file", "files"), strings.Join(summary.Missing[:min(n, 3)], ", "))
	}
	return err
}

// writeExport writes all pages of an export as a ZIP archive.
func writeExport(w io.Writer, summary *exportSummary, next func(after string) (client.ExportPage, error)) error {
	archive, began := zip.NewWriter(w), time.Now()
	var (
		path string
		file io.Writer
	)
	for after := ""; ; {
		page, err := next(after)
		if err != nil {
			return err
		}
		for _, piece := range page.Pieces {
			if file == nil || piece.Path != path {
				path = piece.Path
				if file, err = archive.CreateHeader(&zip.FileHeader{Name: path, Method: zip.Deflate, Modified: began}); err != nil {
					return err
				}
			}
			if _, err := file.Write(piece.Data); err != nil {
				return err
			}
		}
		summary.Records, summary.Missing = summary.Records+page.Records, append(summary.Missing, page.Missing...)
		if after = page.Next; after == "" {
			return archive.Close()
		}
	}
}

// createAtomically writes PATH.partial, and renames it to path once it is complete. Only the file's owner can read it.
// A killed process leaves PATH.partial behind, and the next run replaces it.
func createAtomically(path string, write func(io.Writer) error) error {
	partial := path + ".partial"
	if err := os.Remove(partial); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	file, err := os.OpenFile(partial, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	err = cmp.Or(write(file), file.Sync())
	own, _ := file.Stat() // on failure, SameFile below returns false
	err = cmp.Or(err, file.Close())
	if now, _ := os.Lstat(partial); !os.SameFile(own, now) {
		return cmp.Or(err, fmt.Errorf("%s was removed or replaced meanwhile, perhaps by another export", partial))
	}
	if err == nil {
		err = os.Rename(partial, path)
	}
	if err != nil {
		_ = os.Remove(partial)
	}
	return err
}
