package main

import (
	"fmt"
	"slices"
	"strings"
)

// layout defines how a section's table shows a report.
type layout struct {
	heads []string
	rows  func(title string, r *report) [][]string
}

// layouts returns the layouts of the sections that "quorate bench" and bench/lossy fill.
func layouts() map[string]layout {
	sends := layout{[]string{"", "messages/s", "p50 ms", "p99 ms", "CPU µs", "failed"}, sendRows}
	return map[string]layout{
		"chat":     {chatHeads(), chatRows},
		"sends":    sends,
		"push":     sends,
		"lossy":    {lossyHeads(), lossyRows},
		"sessions": {[]string{"", "sessions", "KiB of memory, each", "cores", "failed"}, sessionRows},
		"fanout":   {[]string{"groups", "members", "sessions", "deliveries/s", "p99 ms", "CPU µs per delivery", "missing"}, fanoutRows},
		"failover": {[]string{"conversations", "longest wait ms", "never recovered", "acknowledged", "lost", "twice", "out of order"}, failoverRows},
	}
}

func sendRows(title string, r *report) [][]string {
	return [][]string{{title, number(r.Completed, 0), number(r.Latency.P50, 1), number(r.Latency.P99, 1), number(r.ServerCPU, 0), fmt.Sprint(r.Failed)}}
}

func fanoutRows(_ string, r *report) [][]string {
	return [][]string{{
		fmt.Sprint(r.Groups), number(float64(r.Members), 0), number(float64(r.Sessions), 0), number(r.Deliveries, 0),
		number(r.Delivery.P99, 1), number(r.DeliveryCPU, 1), fmt.Sprint(r.Missing),
	}}
}

func sessionRows(title string, r *report) [][]string {
	return [][]string{{title, number(float64(r.Sessions), 0), number(r.PerSession.RSS/1024, 1), number(r.IdleCores, 2), fmt.Sprint(r.Failed)}}
}

func failoverRows(_ string, r *report) [][]string {
	return [][]string{{
		number(float64(r.Conversations), 0), number(r.Longest, 0), fmt.Sprint(r.Silent),
		number(float64(r.Acknowledged), 0), fmt.Sprint(r.Lost), fmt.Sprint(r.Twice), fmt.Sprint(r.Unordered),
	}}
}

// natsTable returns a table with two columns for each comparison that was measured.
func natsTable(all ...*result) string {
	if all = slices.DeleteFunc(all, func(r *result) bool { return r == nil }); len(all) == 0 {
		return ""
	}
	var setups []setup
	var rows [][]string
	for _, c := range all[0].Cells {
		if !slices.Contains(setups, c.setup) {
			setups, rows = append(setups, c.setup), append(rows, []string{c.String(), fmt.Sprint(len(c.Rounds))})
		}
	}
	heads := []string{"", "rounds"}
	last := []string{"**first row ÷ third row**, of all rounds together", ""}
	for _, r := range all {
		heads = append(heads, number(float64(r.Convs), 0)+" conversations, 64 in flight", "512 in flight")
		for _, inFlight := range []int{64, 512} {
			last = append(last, fmt.Sprintf("**%.2f**", r.ratio(1, inFlight)))
			for i, s := range setups {
				rate := ""
				if c := r.find(s, inFlight); c != nil {
					rate = number(c.Median.Completed, 0)
				}
				rows[i] = append(rows[i], rate)
			}
		}
	}
	return markdownTable(heads, append(rows, last)) + "\nThe version of NATS is " + all[0].NATS + ".\n"
}

// markdownTable formats a table, with numeric columns aligned to the right.
func markdownTable(heads []string, rows [][]string) string {
	var out strings.Builder
	line := func(cells []string) { fmt.Fprintf(&out, "| %s |\n", strings.Join(cells, " | ")) }
	line(heads)
	rule := make([]string, len(heads))
	for i := range heads {
		rule[i] = "---"
		if len(rows) > 0 && isNumeric(rows[0][i]) {
			rule[i] = "---:"
		}
	}
	line(rule)
	for _, row := range rows {
		line(row)
	}
	return out.String()
}

// isNumeric reports whether a cell is empty or looks like a number, judging by its first and last character.
func isNumeric(cell string) bool {
	digit := func(b byte) bool { return b >= '0' && b <= '9' }
	return cell == "" || digit(cell[len(cell)-1]) && (digit(cell[0]) || cell[0] == '-')
}

// number formats v with thousands separators and the given number of decimal places.
func number(v float64, digits int) string {
	text := fmt.Sprintf("%.*f", digits, v)
	whole, part, _ := strings.Cut(text, ".")
	sign := ""
	if strings.HasPrefix(whole, "-") {
		sign, whole = "-", whole[1:]
	}
	for i := len(whole) - 3; i > 0; i -= 3 {
		whole = whole[:i] + "," + whole[i:]
	}
	if part != "" {
		part = "." + part
	}
	return sign + whole + part
}
