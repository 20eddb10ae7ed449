package main

import (
	"errors"
	"fmt"
	"io"
)

// In the last minutes of the long chat run, the nodes' resident memory must grow by less than maxGrowth percent.
const (
	lastMinutes = 20
	maxGrowth   = 3
)

// checkSoak prints the memory growth, and fails if it is too large. It also fails if requests failed or deliveries are
// missing, because nodes that do no work would pass trivially.
func checkSoak(r *report, out io.Writer) error {
	growth, err := memoryGrowth(r.Intervals)
	if err != nil {
		return err
	}
	fmt.Fprintln(out, describeGrowth(growth))
	if growth >= maxGrowth {
		err = fmt.Errorf("memory grew by %.1f%%, expected less than %d%%", growth, maxGrowth)
	}
	if failed, missing := r.losses(); failed+missing > 0 {
		err = errors.Join(err, fmt.Errorf("%d requests failed, and %d deliveries are missing", failed, missing))
	}
	return err
}

func describeGrowth(percent float64) string {
	return fmt.Sprintf("Memory changed by %+.1f%% in the last %d minutes.", percent, lastMinutes)
}

// memoryGrowth returns the percentage by which a least-squares line through the last minutes rises. The difference
// between two samples would depend on when the nodes last collected garbage.
func memoryGrowth(all []chatInterval) (float64, error) {
	var n, sumX, sumY, sumXX, sumXY float64
	for _, one := range all {
		if x := lastMinutes - (all[len(all)-1].End-one.End)/60; x >= 0 && one.RSS > 0 {
			n, sumX, sumY, sumXX, sumXY = n+1, sumX+x, sumY+one.RSS, sumXX+x*x, sumXY+x*one.RSS
		}
	}
	if n < lastMinutes*3/4 {
		return 0, fmt.Errorf("the report of %s has the nodes' memory for only %.0f of the last %d minutes", chatLong, n, lastMinutes)
	}
	slope := (n*sumXY - sumX*sumY) / (n*sumXX - sumX*sumX)
	start := (sumY - slope*sumX) / n
	return 100 * slope * lastMinutes / start, nil
}
