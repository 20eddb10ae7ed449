package tasks

import "sync"

// ForEach calls do for 0 to n-1, with at most limit calls running at a time,
// and waits for all of them.
func ForEach(n, limit int, do func(i int)) {
	slots := make(chan struct{}, limit)
	var all sync.WaitGroup
	for i := range n {
		slots <- struct{}{}
		all.Go(func() {
			defer func() { <-slots }()
			do(i)
		})
	}
	all.Wait()
}
