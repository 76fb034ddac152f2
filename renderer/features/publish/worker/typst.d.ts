// The package's main entry also imports Node's file system; the module behind it does not, but has no types of its own.
declare module '@myriaddreamin/typst-ts-web-compiler/pkg/typst_ts_web_compiler.mjs' {
  export { default, TypstCompilerBuilder } from '@myriaddreamin/typst-ts-web-compiler';
}
