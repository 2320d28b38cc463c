package org.quorate.app.goals;
