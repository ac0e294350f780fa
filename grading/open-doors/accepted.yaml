"drop `return` in doors()": The controller then logs an error for a deleted Deployment, but the garbage collector still deletes its Service.
