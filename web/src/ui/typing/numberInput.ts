import { ElInputNumber } from 'element-plus/es'

// vite.config.ts takes every <el-input-number> from here. With a formatter it is a text field, so guardTyping sees all that was typed. The browser's number
// field drops characters silently, and 1200。50 becomes 120050.
Object.assign(ElInputNumber.props as object, { formatter: { type: Function, default: String } })

export { ElInputNumber }
