/** Browsers and Node both have these, but this folder is compiled without the types of either. */
declare const TextEncoder: new () => { encode(text: string): Uint8Array }
declare const TextDecoder: new (
  label: string,
  options?: { readonly fatal: boolean; readonly ignoreBOM?: boolean },
) => { decode(bytes: Uint8Array): string }
declare function atob(base64: string): string
declare function btoa(binary: string): string
