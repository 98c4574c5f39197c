<script setup lang="ts">
import { computed } from 'vue'
import { copyText } from '@/ui/copyText'
import { curlOf, exampleOf, fieldsOf, type Call, type Description } from './description'

const props = defineProps<{ description: Description, call: Call }>()
const fields = computed(() => fieldsOf(props.description, props.call))
const curl = computed(() => curlOf(props.description, props.call, location.origin))
const answers = computed(() => Object.entries(props.call.responses).map(([status, response]) => ({ status, example: exampleOf(props.description, response) })))
const copy = () => copyText(curl.value)
</script>

<template>
  <div class="detail">
    <p>{{ call.description }}<template v-if="call.security">{{ call.forKeys ? '个人令牌和接口密钥均可调用。' : '仅可使用个人令牌调用，不支持接口密钥。' }}</template></p>
    <table v-if="fields.length" class="ruled gap-above">
      <thead><tr><th>参数</th><th>位置</th><th>类型</th><th>必填</th><th>说明</th></tr></thead>
      <tbody>
        <tr v-for="field in fields" :key="field.place + field.name">
          <td><code>{{ field.name }}</code></td><td>{{ field.place }}</td><td>{{ field.type }}</td><td>{{ field.required ? '是' : '否' }}</td>
          <td>{{ field.label }} <span v-for="one in field.choices" :key="one.code" class="choice"><code>{{ one.code }}</code> {{ one.word }}</span></td>
        </tr>
      </tbody>
    </table>
    <h4>调用示例 <button type="button" class="as-link" @click="copy">复制</button></h4>
    <pre tabindex="0">{{ curl }}</pre>
    <template v-for="{ status, example } in answers" :key="status">
      <h4>答复 {{ status }}<span v-if="!example" class="hint">{{ status === '204' ? '无内容' : '文件，或其他无固定结构的内容' }}</span></h4>
      <pre v-if="example" tabindex="0">{{ example }}</pre>
    </template>
  </div>
</template>

<style scoped>
.detail { padding: var(--gap-2) var(--gap-3) var(--gap-4); }
th { white-space: nowrap; } td:last-child { width: 50%; }
code, pre { font: 12px/1.5 var(--mono); }
.choice { display: inline-block; margin-right: var(--gap-3); }
h4 { display: flex; gap: var(--gap-3); align-items: baseline; margin: var(--gap-3) 0 var(--gap-1); } h4 .hint { font-weight: normal; }
pre { max-height: 320px; margin: 0; padding: var(--gap-3); overflow: auto; background: var(--page); border-radius: var(--radius); }
</style>
