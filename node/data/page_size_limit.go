package data

import "github.com/quorate/quorate/node/ask"

// pageFull reports whether a partial page has reached its size limit.
func (f *Search) pageFull(bytes int) bool { return f.Partial && bytes > partialBytes }

// truncatePage returns the prefix of a page that was read in full and fits the size limit, and whether anything was cut
// off. The prefix is never empty, because each shard returns its first object in full.
func (f *Search) truncatePage(page []ask.Object) (_ []ask.Object, more bool) {
	bytes := 0
	for i := range page {
		if page[i].Cut || f.pageFull(bytes) {
			return page[:i], true
		}
		bytes += page[i].Size()
	}
	return page, false
}
