// Package filestore connects package files, which stores uploaded files, to the cluster.
//
// A file is stored on the voters of the shard that holds its object, unless an S3 bucket is configured. A node
// therefore has the object of every file that it should store, and can determine locally which files are missing and
// which are no longer needed.
package filestore
