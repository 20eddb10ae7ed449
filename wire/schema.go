package wire

import _ "embed" // for Schema

// Schema is the text of quorate.proto, whose comments describe the server API too.
//
//go:embed quorate.proto
var Schema string
