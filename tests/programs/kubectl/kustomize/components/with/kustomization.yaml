resources: [../base]
components: [../mail]
namePrefix: c-
