"drop `return` in doors()": A deleted Deployment needs no action from the controller, because the garbage collector deletes its Service. The exception changes no object.
