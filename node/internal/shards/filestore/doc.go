// Package filestore connects package files, which stores uploaded files, to the cluster.
//
// A file is stored on the voters of the shard that holds its object, unless an S3 bucket is
// configured. Every node therefore has a replica of the objects of the files that it should have,
// and can tell locally which files are missing and which are no longer needed.
package filestore
