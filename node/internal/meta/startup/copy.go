package startup

import "fmt"

// CopyAdvice tells the operator of a process what to do if another process is its node already.
func CopyAdvice(dir string, edge bool) string {
	role := ""
	if edge {
		role = " --role edge"
	}
	return fmt.Sprintf(`stop that one first, or give this one an id, certificates and a dir of its own. `+
		`To join as a new node, empty %[1]s on this machine, and run "quorate serve --join TOKEN --dir %[1]s" with a token from "quorate cluster join-token%[2]s"`, dir, role)
}
