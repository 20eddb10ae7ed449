package data

import "github.com/quorate/quorate/node/ask"

// pageFull reports whether a page of this size must end early. Only a search that sets [Search.Partial] allows that.
func (f *Search) pageFull(bytes int) bool { return f.Partial && bytes > partialBytes }

// truncatePage ends a page at the size limit, or before the first object that a shard returned incomplete. It reports
// whether it removed any objects. At least one object remains, because each shard returns its first object in full.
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
