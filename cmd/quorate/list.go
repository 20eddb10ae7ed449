package main

import (
	"fmt"
	"strings"
	"text/tabwriter"
)

// printList prints rows as a table, or as one line of JSON each. The parameter header holds the column titles,
// separated by tabs. The function cells returns the values of one row.
func printList[T any](e *env, asJSON bool, rows []T, header string, cells func(T) []any) error {
	w := tabwriter.NewWriter(e.stdout, 0, 0, 2, ' ', 0)
	if !asJSON {
		fmt.Fprintln(w, header)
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
