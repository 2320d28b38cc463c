package org.quorate.app.mode.whatif.combinations;
