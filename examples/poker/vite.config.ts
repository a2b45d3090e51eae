import react from '@vitejs/plugin-react'
import flotilla, { browserTargets } from 'flotilla/vite'
import { defineConfig } from 'vite'

export default defineConfig({ plugins: [react(), flotilla()], build: { target: browserTargets } })
