package wire

import _ "embed" // of the schema

// Schema is the text of quorate.proto, whose comments describe the server API too.
//
//go:embed quorate.proto
var Schema string
