// Package cql translates LeanCloud's Cloud Query Language, a subset of SQL, into the parameters of
// the REST API's queries and saves.
//
//	select name, include team from Player where score > ? order by -score limit 10
//
// It runs nothing. The caller sends a [Statement] through the handlers of those queries, so CQL has
// no permissions, indexes or budgets of its own.
//
// Invariants:
//
//   - A placeholder is always a value. Whatever it contains, it cannot inject an operator, a subquery or an operation.
//   - Time, memory and the size of the result are proportional to the size of the statement and its values.
package cql
