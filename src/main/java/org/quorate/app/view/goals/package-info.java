package org.quorate.app.view.goals;
