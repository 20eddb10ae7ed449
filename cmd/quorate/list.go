package main

import (
	"fmt"
	"strings"
	"text/tabwriter"
)

// printList prints rows as a table, or as one line of JSON each.
func printList[T any](e *env, asJSON bool, rows []T, head string, cells func(T) []any) error {
	w := tabwriter.NewWriter(e.stdout, 0, 0, 2, ' ', 0)
	if !asJSON {
		fmt.Fprintln(w, head)
	}
	for _, row := range rows {
		if asJSON {
			if err := e.printJSON(row); err != nil {
				return err
			}
			continue
		}
		var line []string
		for _, cell := range cells(row) {
			line = append(line, orDash(safe(fmt.Sprint(cell), "")))
		}
		fmt.Fprintln(w, strings.Join(line, "\t"))
	}
	return w.Flush()
}
