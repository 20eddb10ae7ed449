// Package playtime finds the duration of a recording, in the formats that phones and browsers
// write: MP4 with its relatives (M4A, 3GP, MOV), WebM, Ogg, AMR, AAC, MP3 and WAV.
//
// A duration is right or absent. A recorder that writes a stream cannot go back to put the length
// into the header, and an upload may be cut off, so a header counts only if the file agrees with
// it. Otherwise the frames are counted. Nothing is decoded, and reading is bounded.
package playtime
