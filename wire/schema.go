package wire

import _ "embed" // for Schema

// Schema is the text of quorate.proto, the protocol's schema. Its comments also serve as the description of the server
// API.
//
//go:embed quorate.proto
var Schema string
