package state

import "github.com/quorate/quorate/shard/kernel"

// tableHints names the rows that a send, a cursor move or a chat list update reads.
func tableHints() *kernel.TableHints {
	cached, filtered := kernel.TableHint{Cached: true, Filter: kernel.FilterKey}, kernel.TableHint{Filter: kernel.FilterKey}
	return &kernel.TableHints{
		tableHead:       cached,
		tableInfo:       {Cached: true}, // it is read only if there is a head
		tableMember:     cached,
		tableMessage:    {Recent: true},
		tableException:  {Filter: kernel.FilterName},
		tableRecalled:   {Filter: kernel.FilterSubject},
		tableMention:    {Filter: kernel.FilterName},
		tableMentionAll: {Filter: kernel.FilterSubject},
		tableCursor:     cached,
		tableBlocked:    filtered,
		tableBanned:     filtered,
		tableMuted:      filtered,
		tableNotes:      cached,
		tableBond:       cached,

		tableUser:       cached,
		tableMembership: filtered,
		tableDevices:    cached,
		tableDesk:       cached,
		tableCard:       cached,
		tableOnline:     cached,

		tableBegin: filtered,
	}
}
