// Reads PDF files off the page's own thread. The build for all browsers: a guest's may be older than the desktop app's.
import 'pdfjs-dist/legacy/build/pdf.worker.mjs';
