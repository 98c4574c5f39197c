<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import LabelPaper from './LabelPaper.vue'
import { bottleLabel, instrumentLabel, newBottle, onSheet, type Label } from './labels'

/** Labels for bottles and instruments. Nothing is stored: a code means something once a record names it. */
const kind = ref<'bottle' | 'instrument'>('bottle')
const count = ref<number | null>(1)
const printCount = ref(0)
const instruments = ref<Label[]>([])
const newInstrument = reactive({ number: '', name: '', until: '' })
const fault = ref('')

const bottles = computed(() => {
  // Generates new codes after each print, because printing a sheet twice would give two bottles the same code.
  void printCount.value
  return Array.from({ length: (count.value ?? 1) * onSheet }, () => bottleLabel(newBottle()))
})
const labels = computed(() => (kind.value === 'bottle' ? bottles.value : instruments.value))

function addInstrument() {
  const [number, name] = [newInstrument.number.normalize('NFKC').trim(), newInstrument.name.trim()]
  fault.value = !number || !name || !newInstrument.until ? '请填写仪器编号、名称和检定有效期。' : number.includes(':') ? '仪器编号中不能有冒号。' : ''
  if (fault.value) return
  instruments.value.push(instrumentLabel(number, newInstrument.until, name))
  newInstrument.number = ''
}
const print = () => window.print()
</script>

<template>
  <div>
    <section class="card no-print in-column gap-below">
      <h1>打印标签</h1>
      <div class="row in-row">
        <el-radio-group v-model="kind" aria-label="标签种类">
          <el-radio-button value="bottle">样品瓶</el-radio-button>
          <el-radio-button value="instrument">仪器</el-radio-button>
        </el-radio-group>
        <template v-if="kind === 'bottle'"><el-input-number v-model="count" :min="1" :max="10" :precision="0" aria-label="张数" /> 张</template>
        <template v-else>
          <el-input v-model="newInstrument.number" :maxlength="20" aria-label="仪器编号" placeholder="仪器编号" />
          <el-input v-model="newInstrument.name" :maxlength="20" aria-label="仪器名称" placeholder="仪器名称" />
          <el-date-picker v-model="newInstrument.until" value-format="YYYY-MM-DD" aria-label="检定有效期至" placeholder="检定有效期至" />
          <el-button @click="addInstrument">添加</el-button>
          <el-button :disabled="!instruments.length" @click="instruments.pop()">删除最后一个</el-button>
        </template>
        <el-button type="primary" :disabled="!labels.length" @click="print">打印</el-button>
      </div>
      <p v-if="fault && kind === 'instrument'" class="fault" role="alert">{{ fault }}</p>
      <p class="hint">
        A4 不干胶纸，每张 {{ onSheet }} 枚（63.5 × 38.1 毫米），按实际大小打印。{{ kind === 'bottle' ? '份数请选 1，请勿复印：每个瓶号仅限使用一次。' : '重新检定后请换新标签。' }}
        <template v-if="kind === 'instrument'">已登记的装备，请在<RouterLink to="/equipment">装备台账</RouterLink>打印。</template>
      </p>
    </section>
    <LabelPaper :labels="labels" @printed="printCount++" />
  </div>
</template>

<style scoped>
.row > .el-input { width: 160px; }
</style>
