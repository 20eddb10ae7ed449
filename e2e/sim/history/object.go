package history

// Calls of the object workload. These events set Objects, but not User.
const (
	OpSave   Op = "save"   // Try; Objects describes the change, and on success Found holds the result
	OpDelete Op = "delete" // Objects identifies the object
	OpGet    Op = "get"    // Objects identifies the object; success with an empty Found means that it does not exist
	OpFind   Op = "find"   // lists all objects of a class
)

// Calls of the file workload. These events set Objects with the class ClassFile, and Objects.Name identifies the file's
// content.
const (
	OpUpload   Op = "upload"   // Try counts the earlier attempts
	OpDownload Op = "download" // on success, Found describes the content that was read
	OpDiscard  Op = "discard"  // removes the file
)

// ClassFile is the class of files.
const ClassFile = "_File"

// Values of Event.Error for refused object calls.
const (
	ErrorMissing   = "missing"   // there is no such object
	ErrorExists    = "exists"    // an object with this ID already exists
	ErrorTaken     = "taken"     // another object has the name
	ErrorCondition = "condition" // the object's number of marks differs from Objects.If
)

// Objects holds the request and the response of an object call.
type Objects struct {
	Class string   `json:"class"`
	ID    string   `json:"id,omitempty"`
	Mark  string   `json:"mark,omitempty"` // unique marker that the save appends to the object's list
	Name  string   `json:"name,omitempty"` // name that the save sets; empty leaves it unchanged
	New   bool     `json:"new,omitempty"`  // the save creates the object
	If    int      `json:"if,omitempty"`   // precondition: the required number of marks, or 0 for any
	Found []Object `json:"found,omitempty"`
}

// Object is an object as it was read. Each save appends one mark and increments Count.
type Object struct {
	ID    string   `json:"id"`
	Name  string   `json:"name,omitempty"` // unique within the class
	Count int      `json:"count"`
	Marks []string `json:"marks"`

	Number int `json:"number,omitempty"` // value of the auto-increment column; 0 if the class has none
}
