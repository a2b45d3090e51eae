import react from '@vitejs/plugin-react'
import flotilla from 'flotilla/vite'
import { defineConfig } from 'vite'

export default defineConfig({ plugins: [react(), flotilla()] })
