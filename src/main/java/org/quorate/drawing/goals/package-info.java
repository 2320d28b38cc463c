package org.quorate.drawing.goals;
