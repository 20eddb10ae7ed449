// Package containers tests the commands and variables that Docker Compose and Helm render from
// deploy/ as plain processes. Each stands in for a container: it has its own loopback address, host
// name and directory. QUORATE_BIN names the binary, by default bin/quorate.
package containers
