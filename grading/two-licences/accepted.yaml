"drop `\"both licences are in use\"` from `not is_render(pod) or node.name in used or len(...` in licences()": False rejects the node too, only without an explanation.
