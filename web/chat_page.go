package web

import "io/fs"

// Page returns the built files of the demo chat, without its back end.
func Page() fs.FS {
	files, _ := fs.Sub(page, "demo/page") // the path is valid
	return files
}
