package org.quorate.app.whatif.combinations;
