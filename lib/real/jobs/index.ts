export { blockEventLoop, EmailService, QueueRecording, type QueueWorker } from './queue-recording';
