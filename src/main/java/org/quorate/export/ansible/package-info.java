/// Writes a playbook for the Ansible role `ha_cluster`. A task with pcs commands adds what the role has no variables for.
@NullMarked
package org.quorate.export.ansible;

import org.jspecify.annotations.NullMarked;
