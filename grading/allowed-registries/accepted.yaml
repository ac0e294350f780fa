"change metadata.name to allowed-registriesx in ValidatingAdmissionPolicyBinding allowed-registries": The task does not name this object.
"drop spec.validations[0].message in ValidatingAdmissionPolicy allowed-registries": The task asks for no message.
"drop spec.validations[1].message in ValidatingAdmissionPolicy allowed-registries": The task asks for no message.
