package tasks

import "sync"

// ForEach calls the function do for each i from 0 to n-1, and waits for all calls. No more than limit calls run at a
// time.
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
