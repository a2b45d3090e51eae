/** What a test needs from an old browser, real or imitated. It has one tab, whose elements are found by XPath. */
import type { DrivenPage } from '../watched-tab.ts'

export interface Driver extends Pick<DrivenPage, 'evaluate' | 'screenshot'> {
  open(url: string): Promise<void>
  /** Waits for the element, and clicks the first match with the mouse. */
  click(xpath: string): Promise<void>
  /** Clicks whatever is at this point of the viewport. */
  clickAt(point: { readonly x: number; readonly y: number }): Promise<void>
  /** Types into the focused element. */
  type(text: string): Promise<void>
  press(key: 'End' | 'Enter' | 'Escape'): Promise<void>
  /** Chooses a file in a file input. */
  upload(xpath: string, file: string): Promise<void>
  resize(size: { readonly width: number; readonly height: number }): Promise<void>
  close(): Promise<void>
}

export interface DriverOptions {
  /** The folder for downloaded files. */
  readonly downloads: string
  /** Called for every uncaught error and unhandled rejection. */
  readonly onError: (message: string) => void
}

export const WIDE_WINDOW = { width: 1280, height: 900 }
