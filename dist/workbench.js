#!/usr/bin/env node
import '../bin/workbench.mjs'
